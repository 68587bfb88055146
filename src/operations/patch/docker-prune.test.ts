import { expect, test } from "vitest";
import { requirePruneFilter } from "./docker-prune.js";

test.each([
  "docker system prune -af",
  "apt-get -y upgrade && sudo /usr/bin/docker  container prune -f",
  "docker system prune -f; echo 'label!=consortium.stack'",
])("%s is refused", (command) => {
  expect(() => requirePruneFilter(command)).toThrow('add --filter "label!=consortium.stack" to it');
});

test.each([
  'docker system prune -af --filter "label!=consortium.stack"',
  "docker image prune -af && docker builder prune -f",
  "apt-get -y upgrade",
])("%s is accepted", (command) => {
  expect(() => requirePruneFilter(command)).not.toThrow();
});
