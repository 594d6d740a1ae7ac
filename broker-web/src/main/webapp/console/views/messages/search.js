import { h } from "preact";
import { literal } from "../../api/semp.js";
import { route } from "../../state/route.js";
import { Lookup } from "../../ui/controls.js";

const FIELDS = { correlationId: "Correlation ID", messageId: "Message ID", selector: "Selector" };

/**
 * The list parameters for the search in the address.
 * @param {(string | undefined)[]} conditions further conditions for `where`
 * @returns {Query}
 */
export function searchQuery(...conditions) {
  const { by = "correlationId", find } = route.value.query;
  const isPadded = find && by !== "selector" && find !== find.trim();
  const byId = find && by !== "selector" && !isPadded && `${by}==${literal(find)}`;
  const selector = isPadded ? withOrWithoutSpaces(by, find) : by === "selector" ? find : undefined;
  return { where: [...conditions, byId].filter(Boolean).join(","), selector };
}

/**
 * The spaces around an id may come from pasting it, or be part of it.
 * @type {(field: string, id: string) => string}
 */
function withOrWithoutSpaces(field, id) {
  const bare = id.trim().replace(/^ID:/, "");
  const [header, ...ids] =
    field === "messageId" ? ["JMSMessageID", id, bare, `ID:${bare}`] : ["JMSCorrelationID", id, id.trim()];
  return `${header} IN (${ids.map((each) => `'${each.replaceAll("'", "''")}'`).join(", ")})`;
}

/** Searches a list of messages. It waits for Enter, because a search may read every message. */
export function MessageSearch() {
  const { by = "correlationId" } = route.value.query;
  const options = Object.entries(FIELDS).map(([value, text]) =>
    h("option", { value, defaultSelected: value === by }, text),
  );
  return h(
    Lookup,
    { label: "Search messages", name: "find", submit: "Search" },
    h("select", { key: by, name: "by", "aria-label": "Search by" }, options),
  );
}
