import { expect } from "@playwright/test";
import { PHONE, test } from "./console.js";

/** Each view that no other test inspects, with a text that shows it has loaded. */
const VIEWS = {
  overview: /Version \S+.*Commit \S+.*Stored messages/,
  queues: /A queue stores.*archive(Non-e|E)xclusiveNo consumer[\d,]+ (s|min)/,
  "queues/archive": "Ready",
  "queues/archive/subscriptions": "quakes/>",
  "queues/archive/settings": "Max bind count",
  topicEndpoints: "No topic endpoints",
  replay: "Peak:",
  "replay/messages": "Page 1",
  "replay/filters": "No filters",
  snapshots: "/latest/us",
  "snapshots/%2Flatest%2Fus": '"net":"us"',
  clients: "Last active",

  definitions: "Show plan",
  access: "Owner of all endpoints",
  "access/default": "No publish exceptions",
  webhooks: "pager",
  "webhooks/pager": "on-call",
  vpns: "Spool quota",
  cluster: /This nodeStandalone.*Active/,
};

async function inspect(ui, views, prefix = "") {
  for (const view of views) {
    await ui.open(view);
    await ui.sees(VIEWS[view]);
    await ui.inspect(prefix + view.replace(/\W+/g, "-"));
  }
}

test("every view is accessible", async ({ ui }) => {
  await ui.signIn("admin");
  await inspect(ui, Object.keys(VIEWS));
});

test("the console works in the dark theme at phone width", async ({ ui, page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  await page.setViewportSize(PHONE);
  await ui.signIn("admin");
  await inspect(ui, ["overview", "queues", "replay"], "phone-");
  await ui.button("Menu").click();
  await expect(page.locator("html")).toHaveCSS("color-scheme", "dark");
  await ui.button("Dark theme").click();
  await expect(page.locator("html")).toHaveCSS("color-scheme", "light");
});

test("Sign out and every link can be reached on a laptop", async ({ ui, page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await ui.signIn("admin", "queues");
  await ui.sees("Version");
  await expect(ui.button("Sign out")).toBeInViewport({ ratio: 1 });
  await ui.inspect("laptop");
  await ui.link("Cluster", page).click();
  await expect(ui.button("Sign out")).toBeInViewport({ ratio: 1 });
});

test("an outage is reported, and the console recovers by itself", async ({ ui, context }) => {
  ui.expectedFailures.push("net::ERR_");
  await ui.signIn("monitor", "queues");
  await ui.sees("archive");
  await context.setOffline(true);
  await ui.open("snapshots");
  await ui.sees("The broker is unavailable");
  await ui.inspect("outage");
  await context.setOffline(false);
  await ui.sees("/latest/us");
  await expect(ui.main.getByRole("alert")).toHaveCount(0);
});
