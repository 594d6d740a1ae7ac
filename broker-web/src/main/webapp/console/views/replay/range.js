import { h } from "preact";
import { route, setQuery } from "../../state/route.js";
import { Field, Form } from "../../ui/controls.js";
import { localInput } from "../../ui/format.js";

/**
 * The list parameters for the period and the topic filter in the address.
 * @returns {Query}
 */
export function rangeQuery() {
  const { topic, receivedFrom, receivedTo } = route.value.query;
  return { topic, receivedFrom, receivedTo };
}

/** Limits the list of logged messages to a period and a topic filter. */
export function LogRange() {
  const { topic, receivedFrom, receivedTo } = route.value.query;
  /** @param {string} text */
  const seconds = (text) => Date.parse(text) / 1000 || undefined;
  /** @param {Row} values */
  const onSubmit = (values) =>
    setQuery({ topic: values.topic || undefined, receivedFrom: seconds(values.from), receivedTo: seconds(values.to) });
  /** @type {(label: string, name: string, value?: string) => Children} */
  const timeField = (label, name, value) =>
    h(Field, {
      label,
      name,
      type: "datetime-local",
      step: 1,
      defaultValue: Number(value) ? localInput(Number(value)) : "",
    });
  return h(
    Form,
    { key: `${receivedFrom} ${receivedTo} ${topic}`, submit: "Show range", onSubmit },
    h(
      "div",
      { class: "fields three" },
      timeField("Received from", "from", receivedFrom),
      timeField("Received until", "to", receivedTo),
      h(Field, { label: "Topic filter", name: "topic", placeholder: "parcel/42/>", defaultValue: topic ?? "" }),
    ),
  );
}
