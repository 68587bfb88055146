import { expect, test } from "vitest";
import { actionCommand, execCommand } from "./runtime.js";

const kafka1 = { name: "kafka1", container: "dev-kafka1", stopSeconds: 60 };

test.each([
  { action: "restart" as const, user: "root", command: "docker restart -t 60 dev-kafka1" },
  { action: "stop" as const, user: "deploy", command: "sudo -n docker stop -t 60 dev-kafka1" },
  { action: "start" as const, user: "root", command: "docker start dev-kafka1" },
])("the action $action as user $user runs $command", ({ action, user, command }) => {
  expect(actionCommand(action, kafka1, user)).toBe(command);
});

test.each([
  { user: "root", line: `docker exec -i dev-kafka1 sh -c 'echo "$HOME"'` },
  { user: "deploy", line: `sudo -n docker exec -i dev-kafka1 sh -c 'echo "$HOME"'` },
])("arguments are passed unchanged for user $user", ({ user, line }) => {
  expect(execCommand(user, "dev-kafka1", ["sh", "-c", 'echo "$HOME"'])).toBe(line);
});
