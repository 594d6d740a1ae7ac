import { h } from "preact";
import { act } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { button } from "../../ui/controls.js";
import { bytes, plural, words } from "../../ui/format.js";
import { badge, Card } from "../../ui/layout.js";
import { actionButton, confirmChange } from "../../ui/overlays.js";
import { placeholder } from "../../ui/states.js";
import { numberColumn, PagedTable, textColumn, timeColumn } from "../../ui/table.js";
import { messageActions } from "./actions.js";
import { aboutNewcomers } from "./bulk.js";
import { ID_COLUMN, openMessage } from "./detail.js";
import { EXCEPTION_COLUMN, hasFailure } from "./failure.js";
import { PREVIEW_COLUMN, useMessageList } from "./payload.js";
import { retryActions } from "./retry.js";
import { MessageSearch, searchQuery } from "./search.js";
import { openSendDialog } from "./send.js";

/** @type {Record<string, Tone>} */
const TONES = { "in-flight": "info", delayed: "warning", "in-doubt": "warning", held: "bad" };

/**
 * Browses an endpoint without consuming from it.
 * @param {{path: string, name: string, endpoint: Row}} props
 */
export function Messages({ path, name, endpoint }) {
  const page = useMessageList(path, searchQuery());
  const release = async () => `Released ${plural((await act(path, "releaseMsgs")).releasedMsgCount, "message")}.`;
  async function purge() {
    // Staged messages can be newer than the newest on the queue.
    const throughMsgId = endpoint.stagedMsgCount === 0 ? endpoint.newestMsgId : undefined;
    confirmChange({
      title: `Purge ${name}?`,
      body: [
        h(
          "p",
          null,
          `It holds ${plural(endpoint.totalMsgCount, "message")}. They are deleted permanently, except those that a consumer is processing for the first time, or that wait for a replay or a prepared transaction.`,
        ),
        aboutNewcomers(throughMsgId),
      ],
      submit: "Purge",
      danger: true,
      run: async () =>
        `Deleted ${plural((await act(path, "deleteMsgs", { throughMsgId })).deletedMsgCount, "message")}.`,
    });
  }
  const actions = can("operate") && [
    endpoint.delayedMsgCount > 0 && actionButton("Deliver delayed messages now", release),
    endpoint.totalMsgCount > 0 && actionButton("Purge", purge, { class: "danger" }),
  ];
  const send = endpoint.queueName && can("message") && button("Send a message", () => openSendDialog(endpoint));
  return h(
    Card,
    { title: "Messages", actions: [send, actions] },
    can("browse") && h(MessageSearch, null),
    h(PagedTable, {
      page,
      rowKey: "msgId",
      columns: [
        ID_COLUMN,
        textColumn("Topic", "topic"),
        can("browse") && PREVIEW_COLUMN,
        {
          title: "State",
          cell: ({ state }) => badge(TONES[state] ?? "neutral", state === "free" ? "Ready" : words(state)),
        },
        Boolean(page.data?.rows.some(hasFailure)) && EXCEPTION_COLUMN,
        numberColumn("Attempts", "deliveryCount"),
        numberColumn("Size", "size", bytes),
        timeColumn("Received", "spooledTime"),
      ],
      empty: placeholder("check", "No messages are waiting"),
    }),
    openMessage(path, (message) => [retryActions(path, message), messageActions(path, endpoint, message.msgId)]),
  );
}
