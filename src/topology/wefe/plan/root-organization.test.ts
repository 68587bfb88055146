import { describe, expect, test } from "vitest";
import { planOf, type WefeInput, wefeStack } from "../../../../test/support/topology/wefe/stack.js";

const member = (more: Partial<NonNullable<WefeInput["members"]>[string]> = {}) =>
  wefeStack({ members: { alpha: { server: "m1", rootOrganization: "天冕", ...more } } });

const byHand = (actions: readonly { readonly what: string }[]) =>
  actions.filter(({ what }) => what === "Run this SQL statement to rename the IAM root organisation.");

describe("IAM's root organisation", () => {
  test("the name is set automatically in the member's MySQL once IAM is ready", async () => {
    const { wefe, findings } = await planOf(member());
    expect(findings).toEqual([]);
    expect(wefe.rootOrganizations).toEqual([
      { member: "alpha", name: "天冕", mysql: "alpha-mysql", after: ["alpha-welab-iam", "alpha-mysql"] },
    ]);
    expect(byHand(wefe.byHand)).toEqual([]);
  });

  test("the name is unchanged if the stack file does not set one", async () => {
    const { wefe } = await planOf(wefeStack());
    expect(wefe.rootOrganizations).toEqual([]);
    expect(byHand(wefe.byHand)).toEqual([]);
  });

  test("setting the name is a manual step if the member uses an existing MySQL", async () => {
    const { wefe, findings } = await planOf(member({ existing: { mysql: "10.9.9.9" } }));
    expect(findings).toEqual([]);
    expect(wefe.rootOrganizations).toEqual([]);
    expect(byHand(wefe.byHand)).toHaveLength(1);
  });

  test("setting the name is a manual step, with a warning, if the package's MySQL has no root password variable", async () => {
    const { wefe, findings } = await planOf(member(), (read) => ({
      ...read,
      services: read.services.map((one) =>
        one.name === "mysql" ? { ...one, env: { TZ: "Asia/Shanghai" } } : one,
      ),
    }));
    expect(findings.map(({ severity, rule, path, found }) => [severity, rule, path, found])).toEqual([
      [
        "warning",
        "wefe-root-organization",
        "wefe.package: mysql/docker-compose.yml:4 services.mysql.environment",
        "no MYSQL_ROOT_PASSWORD",
      ],
    ]);
    expect(wefe.rootOrganizations).toEqual([]);
    expect(byHand(wefe.byHand)).toHaveLength(1);
  });
});
