import { expect, test } from "vitest";
import { actionCommand } from "./container-action.js";

const kafka1 = { name: "kafka1", container: "dev-kafka1", stopSeconds: 60 };

test.each([
  { action: "restart" as const, user: "root", command: "docker restart -t 60 dev-kafka1" },
  { action: "stop" as const, user: "deploy", command: "sudo -n docker stop -t 60 dev-kafka1" },
  { action: "start" as const, user: "root", command: "docker start dev-kafka1" },
])("$action by $user: $command", ({ action, user, command }) => {
  expect(actionCommand(action, kafka1, user)).toBe(command);
});
