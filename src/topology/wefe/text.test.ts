import { expect, test } from "vitest";
import { planFiles } from "../plan-text/plan-text.js";
import { planOf, settingsOf, wefeStack } from "./testing/stack.js";

async function filesOf(stack = wefeStack()) {
  const { plan } = await planOf(stack);
  return planFiles({ plan, images: settingsOf(stack).images, files: ["Pulumi.prod.yaml"] });
}

test("the network page lists the union and members, their sizing, changed values, uploaded files and manual steps", async () => {
  const page = (await filesOf())["network.md"] ?? "";
  for (const line of [
    "| union | u1 | trial | 4 CPUs, 16GiB, disk 300GiB |  | 5 |",
    "| alpha | m1 | trial | 8 CPUs, 32GiB, disk 300GiB |  | 12 |",
    "Members connect to the union at http://10.0.0.1:8086/union-service/",
    "| m1 | `iam-portal-web/webapp.conf` | `location /manager-service/ proxy_pass` | `host.service:8088` | `10.0.0.1:8085` |",
    "| `wefe-union-service/cert/sdk.key` | 0600 | secret:fisco/sdk/union/key |",
    "| alpha | Board, 企业设置 (enterprise settings) | Set Gateway Uri to this value. Then join the federation, which registers the member with the union. | `10.0.0.2:50052` |\n",
  ])
    expect(page).toContain(line);
});

test("bandwidth is shown if WeFe specifies it", async () => {
  const page =
    (await filesOf(wefeStack({ union: { server: "u1", tier: "production" } })))["network.md"] ?? "";
  expect(page).toContain("| union | u1 | production | 16 CPUs, 32GiB, disk 500GiB | 100 Mbit/s | 5 |");
});

test("read-only data mounts are marked", async () => {
  const { plan } = await planOf(wefeStack());
  const services = plan.services.map((one) => ({
    ...one,
    volumes: one.volumes.map((volume, nth) => (nth === 0 ? { ...volume, access: "read" as const } : volume)),
  }));
  const files = planFiles({ plan: { ...plan, services }, images: settingsOf(wefeStack()).images, files: [] });
  expect(files["m1.yaml"]).toMatch(/: \/var\/lib\/mysql \(read\)$/m);
});

test("a plan contains no password of the package", async () => {
  const texts = Object.values(await filesOf());
  expect(texts.join("\n")).not.toContain("wefe2020");
  expect(texts.join("\n")).not.toContain("wefepass");
});
