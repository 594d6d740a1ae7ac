import { h } from "preact";
import { ACL_EXCEPTIONS, ACL_PROFILES, CLIENT_USERNAMES } from "../../api/kinds.js";
import { inVpn, read } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { link } from "../../state/route.js";
import { words } from "../../ui/format.js";
import { badge, Page } from "../../ui/layout.js";
import { whenLoaded } from "../../ui/states.js";
import { textColumn } from "../../ui/table.js";
import { Collection } from "../objects/collection.js";
import { editButton, Settings } from "../objects/editor.js";

/** @type {Column} */
export const ENABLED_COLUMN = {
  title: "State",
  cell: (row) => (row.enabled ? badge("good", "Enabled") : badge("neutral", "Disabled")),
};

/** @type {(title: string, field: string) => Column} */
const actionColumn = (title, field) => ({
  title,
  cell: (row) => badge(row[field] === "allow" ? "good" : "neutral", words(row[field])),
});

/** @param {{name: string}} props an ACL profile, or empty for the lists */
export function AccessRules({ name }) {
  if (name) return h(AclProfile, { name });
  const common = { parent: inVpn(), builtIn: "default" };
  return h(
    Page,
    { title: "Access rules", about: "Who may connect, publish and subscribe. Administrators are exempt." },
    h(Collection, {
      ...common,
      kind: CLIENT_USERNAMES,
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
  );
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
