import { h } from "preact";
import { useState } from "preact/hooks";
import { request, requestJson } from "../../api/http.js";
import { child } from "../../api/semp.js";
import { route, setQuery } from "../../state/route.js";
import { button, Field, Form, valueOf } from "../../ui/controls.js";
import { timeOfDay } from "../../ui/format.js";
import { Card, Page, sideBySide } from "../../ui/layout.js";
import { placeholder } from "../../ui/states.js";
import { CONTENT_TYPES, notKept } from "../messages/send.js";
import { Feed } from "./feed.js";

const DESTINATIONS = { TOPIC: "Topic", QUEUE: "Queue", SUBJECT: "Topic, retained" };
/** @type {Record<string, string>} */
const EXAMPLES = { TOPIC: "orders/eu/42", QUEUE: "billing", SUBJECT: "/Stocks/NYSE/IBM" };

export function TryIt() {
  return h(
    Page,
    {
      title: "Try it",
      about: "Publish and subscribe from the browser. These are real messages, and consumers receive them.",
    },
    sideBySide(h(Publish, null), h(Subscribe, null)),
  );
}

function Publish() {
  const [type, setType] = useState("TOPIC");
  const [result, setResult] = useState("");
  /** @param {Row} values */
  async function onSubmit({ destination, contentType, body }) {
    const { vpn } = route.value;
    const message = { body, headers: { "Content-Type": contentType } };
    setResult("");
    if (type === "SUBJECT") await request("POST", "rest/produce", { ...message, query: { vpn, subject: destination } });
    else if ((await requestJson("POST", child("rest/v1", vpn, type, destination), message)).discarded)
      throw new Error(notKept(destination));
    setResult(`Published at ${timeOfDay(Date.now() / 1000)}`);
  }
  return h(
    Card,
    { title: "Publish" },
    h(
      Form,
      { submit: "Publish", onSubmit, secondary: h("output", { class: "hint" }, result) },
      h(
        "div",
        { class: "fields" },
        h(Field, {
          label: "Send to",
          options: DESTINATIONS,
          onChange: (/** @type {Event} */ event) => setType(valueOf(event)),
        }),
        h(Field, {
          label: "Content type",
          name: "contentType",
          options: CONTENT_TYPES,
        }),
      ),
      h(Field, { label: "Destination", name: "destination", required: true, placeholder: EXAMPLES[type] }),
      h(Field, { label: "Payload", name: "body", rows: 8, defaultValue: '{"hello": "world"}' }),
    ),
  );
}

function Subscribe() {
  const { topic } = route.value.query;
  return h(
    Card,
    { title: "Subscribe" },
    h(
      Form,
      {
        submit: "Subscribe",
        onSubmit: setQuery,
        secondary: topic && button("Stop", () => setQuery({ topic: undefined })),
      },
      h(Field, {
        label: "Topic filter",
        name: "topic",
        required: true,
        defaultValue: topic,
        placeholder: "orders/>",
        help: "* matches one level, and a final > matches all remaining levels.",
      }),
    ),
    topic
      ? h(Feed, { key: topic, topic })
      : placeholder("plug", "Not subscribed", "Subscribing takes no messages from queues."),
  );
}
