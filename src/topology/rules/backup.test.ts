import { expect, test } from "vitest";
import { storedStatus } from "../../../test/support/state/stored.js";
import { settingsWith, stackWith } from "../../../test/support/topology/rules/stack.js";
import { loadStack } from "../../config/load.js";
import { emptyStatus } from "../../state/status.js";
import { planNetwork } from "../plan/plan.js";
import { updateRefusals } from "./updates.js";

const store = { repository: "s3:https://s3.example.com/ledger", password: "0123456789abcdef" };
const deployed = Object.defineProperty(storedStatus([]), "isNew", { value: false });

test.each([
  { tier: "production", backup: undefined, stack: "new", isRefused: true },
  { tier: "economy", backup: undefined, stack: "new", isRefused: true },
  { tier: "production", backup: undefined, stack: "deployed", isRefused: false },
  { tier: "production", backup: "none", stack: "new", isRefused: false },
  { tier: "production", backup: store, stack: "new", isRefused: false },
  { tier: "trial", backup: undefined, stack: "new", isRefused: false },
])(
  "a $stack stack in tier $tier with backup $backup is refused: $isRefused",
  ({ stack, isRefused, ...changes }) => {
    const settings = settingsWith(changes);
    const plan = planNetwork(settings, { stack: "prod" });
    const status = stack === "new" ? emptyStatus : deployed;
    const refusals = updateRefusals({ settings, written: stackWith(changes), plan, status });
    expect(refusals.some(({ rule }) => rule === "backup-missing")).toBe(isRefused);
  },
);

test.each([
  { backup: false, path: "backup", remedy: "write none" },
  { backup: "off", path: "backup", remedy: "write none" },
  { backup: null, path: "backup", remedy: "write none" },
  { backup: { repository: store.repository }, path: "backup.password", remedy: "pulumi config set --secret" },
])("backup $backup is an error at $path", ({ backup, path, remedy }) => {
  const { findings } = loadStack(stackWith({ backup }), { stack: "prod", directory: "." });
  expect(findings).toMatchObject([{ path, remedy: expect.stringContaining(remedy) }]);
});
