import { expect } from "@playwright/test";
import { test } from "./console.js";

test("the shop's owner sees the unfinished commit and the advice, each with its remedy", async ({ ui, page }) => {
  await ui.signIn("owner");
  await ui.link("Advice", page.getByRole("navigation", { name: "Main" })).click();

  await expect(ui.row("no-replica")).toContainText(/Galera.*docs\//);
  await expect(ui.row("open-acl-profile")).toContainText("VPN 'default'");
  await expect(ui.row("no-replay-log")).toHaveCount(0);

  const alarms = page.getByRole("region", { name: "Alarms" });
  await alarms.getByText("Commit unfinished").click();
  await expect(alarms.getByText(`has yet to commit in ${process.env.DATASOURCE}`)).toBeVisible();
  await expect(alarms.getByText(/What to do: .*reachable and writable/)).toBeVisible();
  await ui.inspect("advice", { phone: true });
});
