import { queryString } from "../api/http.js";
import { Store } from "./store.js";

/** The current view, from a fragment of the form `#/vpn/section/name/tab?query`. */
export const route = new Store(parse());
addEventListener("hashchange", () => route.set(parse()));

function parse() {
  const [path, ...search] = location.hash.replace(/^#\/?/, "").split("?");
  const [vpn, section, name = "", tab = ""] = path.split("/").map(decode);
  /** @type {Record<string, string | undefined>} */
  const query = Object.fromEntries(new URLSearchParams(search.join("?")));
  return { path, vpn: vpn || "default", section: section || "overview", name, tab, query };
}

/** @param {string} segment */
function decode(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

/**
 * The address of a view.
 * @param {string[]} segments
 * @param {Query} query
 */
export function link(segments, query = {}, vpn = route.value.vpn) {
  return `#/${[vpn, ...segments].map(encodeURIComponent).join("/")}${queryString(query)}`;
}

/**
 * Changes parameters of the current view without adding a history entry.
 * @param {Query} changes
 */
export function setQuery(changes) {
  const { path, query } = parse();
  history.replaceState(null, "", `#/${path}${queryString({ ...query, ...changes })}`);
  route.set(parse());
}
