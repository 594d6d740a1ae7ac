import { h } from "preact";
import { configure, inVpn } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { link, route } from "../../state/route.js";
import { button, Field, linkButton } from "../../ui/controls.js";
import { badge, Card, code, hint } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";
import { placeholder } from "../../ui/states.js";
import { buttonColumn, PagedTable, textColumn, timeColumn, usePagedList } from "../../ui/table.js";
import { GuidedRecovery, RecoveryList, RunningRecovery } from "./recovery.js";

/** @type {Record<string, string>} */
const SOURCES = { position: "On request", pause: "During a pause", dump: "From a dump" };

export function RestorePoints() {
  const { point, recovery } = route.value.query;
  if (recovery && can("configure")) return h(RunningRecovery, { id: recovery });
  return point && can("configure") ? h(GuidedRecovery, { point }) : [h(PointList, null), h(RecoveryList, null)];
}

function PointList() {
  return h(
    Card,
    { title: "Restore points", actions: can("configure") && button("Create restore point", create) },
    h(PagedTable, {
      page: usePagedList(inVpn("restorePoints")),
      rowKey: "restorePointName",
      columns: [
        textColumn("Name", "restorePointName"),
        { title: "Replay log", cell: (row) => (row.covered ? badge("good", "Covered") : badge("bad", "Not covered")) },
        { title: "Applications", cell: (row) => row.applicationNames.join(", ") },
        { title: "Endpoints", cell: (row) => [...row.queueNames, ...row.topicEndpointNames].join(", ") || "All" },
        { title: "Taken", cell: (row) => SOURCES[row.source] },
        timeColumn("Created", "createdTime"),
        can("configure") &&
          buttonColumn(({ restorePointName: point }) => [
            linkButton("Recover", link(["replay", "points"], { point })),
            button("Delete", () => remove(point)),
          ]),
      ],
      empty: placeholder(
        "replay",
        "No restore points",
        "A restore point marks where a backup of an application's database stands, so that later work can be redone.",
      ),
    }),
  );
}

function create() {
  const path = inVpn("restorePoints");
  confirmChange({
    title: "Create a restore point",
    body: [
      h(Field, { label: "Name", name: "name", required: true, autofocus: true }),
      h(Field, {
        label: "Application",
        name: "application",
        help: "A deployment such as shop.war. Without one, the point is for all endpoints.",
      }),
      hint([
        "This names the present position. To match a backup exactly while consumers run, use ",
        code("reprise restore-point create --exec"),
        ".",
      ]),
    ],
    submit: "Create",
    async run({ name, application = "" }) {
      const applicationNames = [application.trim()].filter(Boolean);
      await configure("POST", path, { restorePointName: name, applicationNames });
      return `Created ${name}.`;
    },
  });
}

/** @param {string} name */
function remove(name) {
  const path = inVpn("restorePoints", name);
  confirmChange({
    title: `Delete the restore point ${name}?`,
    body: "Its backup can then be rolled forward only by time, which may repeat some messages.",
    submit: "Delete",
    danger: true,
    run: () => configure("DELETE", path).then(() => `Deleted ${name}.`),
  });
}
