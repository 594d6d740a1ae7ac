import { h } from "preact";
import { act } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { button } from "../../ui/controls.js";
import { bytes, plural, words } from "../../ui/format.js";
import { badge, Card } from "../../ui/layout.js";
import { confirmChange, perform } from "../../ui/overlays.js";
import { placeholder } from "../../ui/states.js";
import { numberColumn, PagedTable, textColumn, timeColumn, usePagedList } from "../../ui/table.js";
import { EXCEPTION_COLUMN, ID_COLUMN, openMessage } from "./detail.js";

/** @type {Record<string, Tone>} */
const TONES = { "in-flight": "info", delayed: "warning", "in-doubt": "warning", held: "bad" };

/**
 * Browses an endpoint without consuming from it.
 * @param {{path: string, name: string, endpoint: Row}} props
 */
export function Messages({ path, name, endpoint }) {
  const page = usePagedList(`${path}/msgs`);
  const release = async () => `Released ${plural((await act(path, "releaseMsgs")).releasedMsgCount, "message")}.`;
  const purge = () =>
    confirmChange({
      title: `Purge ${name}?`,
      body: `It holds ${plural(endpoint.spooledMsgCount, "message")}. All that are not in flight are deleted permanently.`,
      submit: "Purge",
      danger: true,
      run: async () => `Deleted ${plural((await act(path, "deleteMsgs")).deletedMsgCount, "message")}.`,
    });
  const actions = can("operate") && [
    endpoint.delayedMsgCount > 0 && button("Deliver delayed messages now", () => perform(release)),
    endpoint.spooledMsgCount > 0 && button("Purge", purge, { class: "danger" }),
  ];
  return h(
    Card,
    { title: "Messages", actions },
    h(PagedTable, {
      page,
      rowKey: "msgId",
      columns: [
        ID_COLUMN,
        textColumn("Topic", "topic"),
        {
          title: "State",
          cell: ({ state }) => badge(TONES[state] ?? "neutral", state === "free" ? "Ready" : words(state)),
        },
        Boolean(page.data?.rows.some((row) => row.lastExceptionClass)) && EXCEPTION_COLUMN,
        numberColumn("Attempts", "deliveryCount"),
        numberColumn("Size", "size", bytes),
        timeColumn("Received", "spooledTime"),
      ],
      empty: placeholder("check", "No messages are waiting"),
    }),
    openMessage(path),
  );
}
