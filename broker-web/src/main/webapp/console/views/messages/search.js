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
  const byId = find && by !== "selector" && `${by}==${literal(find)}`;
  return { where: [...conditions, byId].filter(Boolean).join(","), selector: by === "selector" ? find : undefined };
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
