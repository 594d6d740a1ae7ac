import { h } from "preact";
import { useErrorBoundary, useLayoutEffect, useRef, useState } from "preact/hooks";
import { request } from "../api/http.js";
import { listAll, read } from "../api/semp.js";
import { can, canOnServer, ownVpns, roleHere, session, signOut } from "../api/session.js";
import { usePolling } from "../state/polling.js";
import { link, route } from "../state/route.js";
import { useStore } from "../state/store.js";
import { theme, toggleTheme } from "../state/theme.js";
import { button, Field, valueOf } from "../ui/controls.js";
import { icon } from "../ui/icons.js";
import { hint, notice, Page } from "../ui/layout.js";
import { actionButton, Overlays } from "../ui/overlays.js";
import { forbidden, placeholder } from "../ui/states.js";
import { Alarms } from "./alarms.js";
import { SECTIONS } from "./sections.js";

/** @param {import("./sections.js").Section} section */
const isAllowed = ({ needs = "monitor", serverWide }) => (serverWide ? canOnServer(needs) : can(needs));

/** A client may not list VPNs, so its request only checks that the server responds. */
async function loadVpnNames() {
  if (!can("monitor")) return request("GET", "health/live").then(() => []);
  const rows = await listAll("msgVpns", { select: "msgVpnName" });
  return rows.map((row) => String(row.msgVpnName));
}

export function Shell() {
  const { vpn, name, section: requested } = useStore(route);
  const section = requested === "overview" && !can("monitor") && can("message") ? "try" : requested;
  const vpns = usePolling(loadVpnNames, `vpns ${can("monitor")}`);
  useLayoutEffect(() => {
    const [own] = ownVpns();
    if (own && !route.value.path && !can("monitor")) location.replace(link(["overview"], {}, own));
  }, [vpn]);
  const offline = vpns.error?.isOutage;
  const [menuOpen, setMenuOpen] = useState(false);
  const main = useRef(/** @type {HTMLElement | null} */ (null));
  const focusMain = () => main.current?.focus({ preventScroll: true });
  useLayoutEffect(() => {
    setMenuOpen(false);
    focusMain();
    scrollTo(0, 0);
  }, [section, name]);

  const brand = h(
    "div",
    { class: "brand" },
    h("img", { src: "icon.svg", alt: "", width: 28, height: 28 }),
    "Reprise",
    button(icon("menu"), () => setMenuOpen(!menuOpen), {
      class: "quiet",
      "aria-label": "Menu",
      "aria-expanded": menuOpen,
    }),
  );
  return h(
    "div",
    { class: "shell" },
    h(
      "header",
      { class: menuOpen ? "sidebar open" : "sidebar" },
      button("Skip to content", focusMain, { class: "skip" }),
      brand,
      vpnSwitcher(vpns.data ?? []),
      navigation(section),
      can("monitor") && h(Version, { key: offline }),
      h(Account, null),
    ),
    h(
      "main",
      { ref: main, tabIndex: -1, class: offline ? "offline" : "" },
      offline && notice("bad", "The broker is unavailable, so this page may be out of date. Reconnecting…"),
      can("monitor") && h(Alarms, null),
      h(Content, { key: link([section, name], {}, vpn), id: section, name }),
    ),
    h(Overlays, null),
  );
}

/** @param {{id: string, name: string}} props */
function Content({ id, name }) {
  const [error] = useErrorBoundary((failure) => reportError(failure));
  const section = Object.values(SECTIONS)
    .flat()
    .find((each) => each.id === id);
  if (!section) return h(Page, { title: "Not found" }, placeholder("tray", "The console has no such page"));
  if (error) return h(Page, { title: section.title }, placeholder("warning", "This page failed", String(error)));
  if (isAllowed(section)) return h(section.view, { name });
  const role = section.needs === "message" ? "reprise-client" : "reprise-monitor";
  const missing = section.serverWide ? role : roleHere(role);
  return h(Page, { title: section.title }, forbidden(`Ask an administrator for the role ${missing}.`));
}

/** @param {string[]} names */
function vpnSwitcher(names) {
  const { vpn, section } = route.value;
  const options = can("monitor")
    ? Object.fromEntries([...names, ...ownVpns(), vpn].map((name) => [name, name]))
    : undefined;
  /** @param {Event} event */
  const onChange = (event) => location.assign(link([section], {}, valueOf(event)));
  return h(Field, { label: "VPN", options, onChange, ...(options ? { value: vpn } : { key: vpn, defaultValue: vpn }) });
}

/** @param {string} current */
function navigation(current) {
  const groups = Object.entries(SECTIONS).map(([group, sections]) => {
    const links = sections
      .filter(isAllowed)
      .map((section) =>
        h(
          "a",
          { href: link([section.id]), "aria-current": section.id === current && "page" },
          icon(section.icon),
          section.title,
        ),
      );
    return links.length > 0 && [hint(group), links];
  });
  return h("nav", { "aria-label": "Main" }, groups);
}

/** Is recreated after an outage, which may have been an upgrade. */
function Version() {
  const { data } = usePolling(() => read("about"), "about", { once: true });
  return data && h("p", { class: "hint version" }, `Version ${data.version}`, h("br", null), `Commit ${data.commit}`);
}

function Account() {
  const { username, roles = [] } = session.value;
  const roleNames = can("configure") ? "administrator" : roles.join(", ").replaceAll("reprise-", "");
  return h(
    "div",
    { class: "account" },
    h("div", null, h("strong", null, username), hint(roleNames || "no role")),
    button(icon("contrast"), toggleTheme, {
      class: "quiet",
      title: "Dark theme",
      "aria-pressed": useStore(theme) === "dark",
    }),
    actionButton("Sign out", signOut, { class: "quiet" }),
  );
}
