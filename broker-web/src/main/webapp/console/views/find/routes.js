import { h } from "preact";
import { inVpn } from "../../api/semp.js";
import { route } from "../../state/route.js";
import { Lookup } from "../../ui/controls.js";
import { words } from "../../ui/format.js";
import { badge, Card, code } from "../../ui/layout.js";
import { placeholder } from "../../ui/states.js";
import { PagedTable, usePagedList } from "../../ui/table.js";
import { endpointLink } from "../endpoints/consumers.js";

/** @type {Record<string, Tone>} */
const TONES = { receives: "good", conditional: "info", refuses: "bad", "near-miss": "warning" };

export function RouteTester() {
  const { topic } = route.value.query;
  return [
    h(Lookup, { label: "Topic", name: "topic", submit: "Test" }),
    topic
      ? h(Routes, { topic })
      : placeholder(
          "topic",
          "Which queues would get a topic?",
          "Enter one, such as orders/eu/42. Nothing is published.",
        ),
  ];
}

/** @param {{topic: string}} props */
function Routes({ topic }) {
  return h(
    Card,
    { title: `Routes of ${topic}` },
    h(PagedTable, {
      page: usePagedList(inVpn("routes"), { topic }),
      columns: [
        { title: "Endpoint", cell: endpointLink },
        { title: "Outcome", cell: ({ outcome }) => badge(TONES[outcome] ?? "neutral", words(outcome)) },
        { title: "Subscription", cell: (row) => row.subscriptionTopic && code(row.subscriptionTopic) },
        { title: "Why", class: "prose", cell: (row) => row.description },
      ],
      empty: placeholder("tray", "No endpoint would get this topic"),
    }),
  );
}
