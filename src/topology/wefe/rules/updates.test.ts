import { expect, test } from "vitest";
import { fixturePackage, settingsOf, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import type { StackInput } from "../../../config/schema.js";
import { emptyStatus, type Status, statusIn } from "../../../state/status.js";
import { planStack } from "../../plan/plan.js";
import { updateRefusals } from "../../rules/updates.js";
import { wefeNetworkType } from "../network-type.js";
import type { VendorPackage } from "../plan/types.js";

const changed = { defaultPasswords: "changed" } as const;
const unchanged = { defaultPasswords: "unchanged" } as const;

/** @param openWefeSides the sides that were deployed with all ports open */
async function deployed(stack: StackInput, openWefeSides: readonly string[] = []): Promise<Status> {
  const packages = { wefe: await fixturePackage(), openWefeSides };
  const { plan } = planStack(settingsOf(stack), { stack: "prod", packages });
  return Object.defineProperty(statusIn({}), "settings", { value: { plan } });
}

async function refusals(stack: StackInput, status: Status, edited?: VendorPackage): Promise<string[]> {
  const settings = settingsOf(stack);
  const packages = {
    wefe: edited ?? (await fixturePackage()),
    ...wefeNetworkType.history?.planningInputs?.(status),
  };
  const { plan } = planStack(settings, { stack: "prod", packages });
  return updateRefusals({ settings, written: stack, plan, status })
    .filter(({ rule }) => rule.startsWith("wefe-"))
    .map(({ rule, path }) => `${rule} ${path}`);
}

test("a federation with open ports must state a value for each side, whatever it accepts", async () => {
  const status = await deployed(wefeStack(), ["union", "alpha"]);
  expect(await refusals(wefeStack({}, { accept: ["wefe-default-credentials"] }), status)).toEqual([
    "wefe-passwords-unstated wefe.union.defaultPasswords",
    "wefe-passwords-unstated wefe.members.alpha.defaultPasswords",
  ]);
  const stated = { union: { server: "u1", ...unchanged }, members: { alpha: { server: "m1", ...changed } } };
  expect(await refusals(wefeStack(stated), status)).toEqual([]);
});

test("a federation with closed ports needs no value", async () => {
  expect(await refusals(wefeStack(), emptyStatus)).toEqual([]);
  expect(await refusals(wefeStack(), await deployed(wefeStack()))).toEqual([]);
});

test("only a member whose database exists can have changed its passwords", async () => {
  const members = {
    alpha: { server: "m1", ...changed },
    beta: { server: "m2", ...changed },
    gamma: { server: "m3", ...changed, existing: { mysql: "10.9.9.9" } },
  };
  const early = (name: string) => `wefe-passwords-early wefe.members.${name}.defaultPasswords`;
  expect(await refusals(wefeStack({ members }), emptyStatus)).toEqual([early("alpha"), early("beta")]);
  expect(await refusals(wefeStack({ members }), await deployed(wefeStack()))).toEqual([early("beta")]);
});

test("a member may newly share the union's server only if the stack file accepts that", async () => {
  const shared = { members: { alpha: { server: "u1" } } };
  expect(await refusals(wefeStack(shared), emptyStatus)).toEqual([
    "wefe-shared-network wefe.members.alpha.server",
  ]);
  expect(await refusals(wefeStack(shared, { accept: ["wefe-shared-server"] }), emptyStatus)).toEqual([]);
  expect(await refusals(wefeStack(shared), await deployed(wefeStack(shared)))).toEqual([]);
});

test("a portal on the union's server opens only together with the manager", async () => {
  const status = await deployed(wefeStack({ members: { alpha: { server: "u1" } } }));
  const members = { alpha: { server: "u1", ...changed } };
  expect(await refusals(wefeStack({ members }), status)).toEqual([
    "wefe-passwords-manager wefe.members.alpha.defaultPasswords",
  ]);
  expect(await refusals(wefeStack({ members, union: { server: "u1", ...changed } }), status)).toEqual([]);
});

test("a new package with a writable directory is refused unless the stack file accepts it", async () => {
  const read = await fixturePackage();
  const services = read.services.map((one) => ({
    ...one,
    mounts: one.mounts.map((mount) =>
      mount.source === "wefe-flow/config" && mount.kind === "package"
        ? { ...mount, access: "write" as const }
        : mount,
    ),
  }));
  const writable = { ...read, services };
  expect(await refusals(wefeStack(), emptyStatus, writable)).toEqual(["wefe-data-unsaved wefe.package"]);
  expect(
    await refusals(wefeStack({}, { accept: ["wefe-directory-writable"] }), emptyStatus, writable),
  ).toEqual([]);
  expect(await refusals(wefeStack(), await deployed(wefeStack()), writable)).toEqual([]);
});
