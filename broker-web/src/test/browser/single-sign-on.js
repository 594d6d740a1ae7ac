import { expect, test } from "@playwright/test";

test("signs in at the provider, returns to the view, and signs out", async ({ page }) => {
  const status = () =>
    page.evaluate(
      async () => (await fetch("../SEMP/v2/config/msgVpns", { headers: { "X-CSRF-Token": "none" } })).status,
    );
  await page.goto("#/default/queues");
  await page.getByRole("button", { name: "Single sign-on" }).click();
  await page.waitForURL(/openid-connect/);
  await page.locator("#username").fill("OLGA");
  await page.locator("#password").fill("secret");
  await page.keyboard.press("Enter");

  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Queues");
  await expect(page.locator("body")).toContainText("olga");
  await expect(page).toHaveURL("#/default/queues");
  expect(await status()).toBe(200);

  await page.getByRole("button", { name: "Sign out" }).click();
  await expect(page.getByRole("button", { name: "Single sign-on" })).toBeVisible();
  expect(await status()).toBe(401);
});

test("refuses an answer that this tab did not ask for", async ({ page }) => {
  await page.goto("?code=stale&state=other");

  await expect(page.locator("body")).toContainText("not started in this tab");
});
