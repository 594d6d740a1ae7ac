import { h } from "preact";
import { Page, Tabs } from "../../ui/layout.js";
import { History } from "./history.js";
import { RouteTester } from "./routes.js";

/** @param {{name: string}} props the tab */
export function FindMessage({ name }) {
  const tabs = {
    history: { title: "History", view: () => h(History, null) },
    routes: { title: "Route tester", view: () => h(RouteTester, null) },
  };
  return h(
    Page,
    { title: "Find a message", about: "See what happened to a message, or where a topic leads." },
    h(Tabs, { base: ["find"], current: name, tabs }),
  );
}
