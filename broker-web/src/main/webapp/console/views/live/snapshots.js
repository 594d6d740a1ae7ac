import { h } from "preact";
import { act, containing, inVpn, read } from "../../api/semp.js";
import { can, roleHere } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { link, route } from "../../state/route.js";
import { button, Search } from "../../ui/controls.js";
import { bytes } from "../../ui/format.js";
import { Card, Page, sideBySide } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";
import { forbidden, placeholder, whenLoaded } from "../../ui/states.js";
import { numberColumn, PagedTable, timeColumn, usePagedList } from "../../ui/table.js";
import { messageFacts } from "../messages/detail.js";
import { Payload, PREVIEW_COLUMN } from "../messages/payload.js";
import { Feed } from "./feed.js";

const HISTORY = 50;

export function Snapshots() {
  return h(
    Page,
    { title: "Snapshots", about: "The last retained value of each subject, which new subscribers receive first." },
    h(
      Card,
      { title: "Subjects", actions: h(Search, { label: "Search (case-sensitive)" }) },
      h(PagedTable, {
        page: usePagedList(inVpn("snapshots"), { where: containing("subject", route.value.query.search) }),
        rowKey: "subject",
        columns: [
          { title: "Subject", cell: ({ subject }) => h("a", { href: link(["snapshots", subject]) }, subject) },
          can("browse") && { ...PREVIEW_COLUMN, title: "Last value" },
          numberColumn("Size", "payloadSize", bytes),
          timeColumn("Updated", "spooledTime"),
        ],
        empty: placeholder("layers", "No snapshots", "Publish a retained message to create one."),
      }),
    ),
  );
}

/** @param {{subject: string}} props */
export function Snapshot({ subject }) {
  const path = inVpn("snapshots", subject);
  const loaded = usePolling(() => read(path), path);
  const remove = () =>
    confirmChange({
      title: `Delete the snapshot of ${subject}?`,
      body: "New subscribers get no initial value until the next retained message.",
      submit: "Delete snapshot",
      danger: true,
      async run() {
        await act(path, "delete");
        location.assign(link(["snapshots"]));
        return `Deleted the snapshot of ${subject}.`;
      },
    });
  return h(
    Page,
    { title: subject, parent: "Snapshots", actions: can("operate") && button("Delete", remove, { class: "danger" }) },
    sideBySide(
      h(
        Card,
        { title: "Last value" },
        whenLoaded(loaded, (snapshot) => [messageFacts(snapshot), h(Payload, { path, changing: true })]),
      ),
      h(
        Card,
        { title: "History and live updates" },
        can("message")
          ? h(Feed, { topic: subject, history: HISTORY })
          : forbidden(`Subscribing needs the role ${roleHere("reprise-client")}.`),
      ),
    ),
  );
}
