import { h } from "preact";
import { link } from "../../state/route.js";
import { words } from "../../ui/format.js";
import { badge, Card, hint, Page } from "../../ui/layout.js";
import { placeholder } from "../../ui/states.js";
import { numberColumn, PagedTable, textColumn, usePagedList } from "../../ui/table.js";

/** @type {Record<string, Tone>} */
const TONES = { standalone: "neutral", member: "good" };

export function Cluster() {
  return h(
    Page,
    { title: "Cluster", about: "Each VPN has one owner. Every member serves clients for all VPNs." },
    h(Card, { title: "Nodes" }, h(Nodes, null)),
    h(Card, { title: "VPN owners" }, h(Owners, null)),
  );
}

function Nodes() {
  return h(PagedTable, {
    page: usePagedList("nodes"),
    rowKey: "address",
    columns: [
      { title: "Node", cell: (row) => [row.nodeName, " ", row.local && badge("neutral", "This node")] },
      {
        title: "State",
        cell: (row) => [badge(TONES[row.state] ?? "bad", words(row.state)), row.detail && hint(row.detail)],
      },
      textColumn("Version", "version"),
      { title: "Format level", cell: formatLevel },
      textColumn("Transaction node ID", "transactionNodeId"),
      numberColumn("Owned VPNs", "ownedMsgVpnCount"),
    ],
    empty: placeholder("servers", "This server has not joined the cluster yet"),
  });
}

/** @param {Record<string, any>} node */
function formatLevel(node) {
  if (!node.formatLevel) return "Unknown";
  const unfinished = node.maxFormatLevel > node.formatLevel;
  return [String(node.formatLevel), unfinished && hint(`Supports ${node.maxFormatLevel}; not finalized`)];
}

function Owners() {
  return h(PagedTable, {
    page: usePagedList("msgVpns", { select: "msgVpnName,ownerNode,state,epoch,spooledMsgCount" }),
    rowKey: "msgVpnName",
    columns: [
      { title: "VPN", cell: (row) => h("a", { href: link(["overview"], {}, row.msgVpnName) }, row.msgVpnName) },
      textColumn("Owner", "ownerNode"),
      {
        title: "State",
        cell: (row) => (row.state === "ACTIVE" ? badge("good", "Active") : badge("bad", "Unavailable")),
      },
      numberColumn("Ownership epoch", "epoch"),
      numberColumn("Messages", "spooledMsgCount"),
    ],
    empty: placeholder("grid", "No VPNs"),
  });
}
