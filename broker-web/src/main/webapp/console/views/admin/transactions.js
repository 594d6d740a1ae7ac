import { h } from "preact";
import { act, inVpn } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { button } from "../../ui/controls.js";
import { duration, words } from "../../ui/format.js";
import { badge, Card, code, notice, Page } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";
import { placeholder } from "../../ui/states.js";
import { buttonColumn, numberColumn, PagedTable, textColumn, usePagedList } from "../../ui/table.js";

const HEURISTIC =
  "This overrides the transaction manager. If it decided otherwise, the broker and the other resources will disagree.";
const COMMIT = { action: "commit", label: "Commit", done: "Committed", warning: HEURISTIC };
const ROLLBACK = { action: "rollback", label: "Roll back", done: "Rolled back", warning: HEURISTIC };
const FORGET = {
  action: "forget",
  label: "Forget",
  done: "Forgot",
  warning: "The transaction manager will no longer learn of the manual decision.",
};

export function Transactions() {
  return h(
    Page,
    { title: "Transactions", about: "Prepared XA transactions. Recovery normally completes them within minutes." },
    h(
      Card,
      { title: "In-doubt transactions" },
      h(PagedTable, {
        page: usePagedList(inVpn("transactions")),
        rowKey: "xid",
        columns: [
          { title: "XID", cell: (row) => code(row.xid) },
          { title: "State", cell: (row) => badge(row.state === "in-doubt" ? "warning" : "neutral", words(row.state)) },
          textColumn("Node", "node"),
          numberColumn("Age", "ageSeconds", duration),
          numberColumn("Published", "publishedMsgCount"),
          numberColumn("Consumed", "consumedMsgCount"),
          can("configure") && buttonColumn(decisions),
        ],
        empty: placeholder("check", "No transactions are in doubt"),
      }),
    ),
  );
}

/** @param {Row} transaction */
function decisions({ xid, state }) {
  const path = inVpn("transactions", xid);
  return (state === "in-doubt" ? [COMMIT, ROLLBACK] : [FORGET]).map(({ action, label, done, warning }) =>
    button(label, () =>
      confirmChange({
        title: `${label} this transaction?`,
        body: [code(xid), notice("warning", warning)],
        submit: label,
        danger: true,
        run: () => act(path, action).then(() => `${done} the transaction.`),
      }),
    ),
  );
}
