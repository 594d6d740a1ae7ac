import { expect } from "@playwright/test";
import { password } from "./broker.js";
import { test } from "./console.js";

test("the administrator of one VPN starts there, and every page that she is offered loads", async ({ ui, page }) => {
  await page.goto("");
  await ui.submitCredentials("hanna", password("hanna"));
  await expect(page).toHaveURL(/#\/hr\/overview/);
  await expect(ui.field("VPN").locator("option")).toHaveText(["hr"]);
  const navigation = page.getByRole("navigation", { name: "Main" });
  await ui.link("Queues", navigation).click();
  await ui.sees("salaries");
  await expect(ui.button("New queue")).toBeVisible();

  for (const link of await navigation.getByRole("link").all()) {
    await link.click();
    await expect(link).toHaveAttribute("aria-current", "page");
    await expect(page.locator(".loading")).toHaveCount(0);
  }

  await expect(page).toHaveURL(/#\/hr\/vpns/);
  await expect(ui.button("New VPN")).toHaveCount(0);
});
