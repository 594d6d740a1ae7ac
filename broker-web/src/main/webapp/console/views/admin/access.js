import { h } from "preact";
import { ACL_EXCEPTIONS, ACL_PROFILES, CLIENT_USERNAMES } from "../../api/kinds.js";
import { inVpn, read } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { link, route } from "../../state/route.js";
import { words } from "../../ui/format.js";
import { badge, notice, Page } from "../../ui/layout.js";
import { whenLoaded } from "../../ui/states.js";
import { textColumn } from "../../ui/table.js";
import { Collection } from "../objects/collection.js";
import { editButton, Settings } from "../objects/editor.js";

/** @type {Column} */
export const ENABLED_COLUMN = {
  title: "State",
  cell: (row) => (row.enabled ? badge("good", "Enabled") : badge("neutral", "Disabled")),
};

/** @param {Row} vpn */
export const admission = (vpn) => badge("neutral", vpn.closed ? "Closed" : "Open");

/** @type {(title: string, field: string) => Column} */
const actionColumn = (title, field) => ({
  title,
  cell: (row) => badge(row[field] === "allow" ? "good" : "neutral", words(row[field])),
});

/** @param {{name: string}} props an ACL profile, or empty for the lists */
export function AccessRules({ name }) {
  if (name) return h(AclProfile, { name });
  return h(
    Page,
    { title: "Access rules", about: "Who may connect, publish and subscribe. Administrators are exempt." },
    h(Rules, null),
  );
}

function Rules() {
  const path = inVpn();
  return whenLoaded(
    usePolling(() => read(path, { select: "closed" }, "config"), path),
    ({ closed }) => rules(closed),
  );
}

/** @param {boolean} closed */
function rules(closed) {
  const common = { parent: inVpn(), builtIn: "default" };
  const role = `reprise-client@${route.value.vpn}`;
  const deletion = `The user is shut out of this closed VPN, unless the user is an administrator or has the role ${role}.`;
  return [
    notice(
      "info",
      closed
        ? `This VPN is closed. It admits the client usernames below, and users with the role ${role}.`
        : "This VPN is open. It admits every user with the role reprise-client.",
    ),
    h(Collection, {
      ...common,
      kind: closed ? { ...CLIENT_USERNAMES, deletion } : CLIENT_USERNAMES,
      columns: [
        ENABLED_COLUMN,
        textColumn("ACL profile", "aclProfileName"),
        {
          title: "Owner of all endpoints",
          cell: (row) => (row.guaranteedEndpointPermissionOverrideEnabled ? "Yes" : "No"),
        },
      ],
    }),
    h(Collection, {
      ...common,
      kind: ACL_PROFILES,
      href: (profile) => link(["access", profile]),
      columns: [
        actionColumn("Connect", "clientConnectDefaultAction"),
        actionColumn("Publish", "publishTopicDefaultAction"),
        actionColumn("Subscribe", "subscribeTopicDefaultAction"),
      ],
    }),
  ];
}

/** @param {{name: string}} props */
function AclProfile({ name }) {
  const kind = ACL_PROFILES;
  const parent = inVpn(kind.collection, name);
  const loaded = usePolling(() => read(parent), parent);
  return h(
    Page,
    { title: name, parent: "Access rules", about: "An exception gets the opposite of the default action." },
    whenLoaded(loaded, (object) => [
      h(Settings, { kind, object, actions: editButton({ kind, path: inVpn(kind.collection) }, object) }),
      ACL_EXCEPTIONS.map((exceptions) => h(Collection, { kind: exceptions, parent })),
    ]),
  );
}
