import { expect, test } from "vitest";
import { sshUsageDelta } from "./measure.js";

test("logins and bytes are reported as the total increase over all hosts and the largest increase on one host", () => {
  const before = [
    { logins: 10, bytes: 5_000 },
    { logins: 3, bytes: 1_000 },
  ];
  const after = [
    { logins: 11, bytes: 5_600 },
    { logins: 3, bytes: 2_000 },
  ];
  expect(sshUsageDelta(before, after)).toEqual({ logins: 1, mostLogins: 1, bytes: 1_600, mostBytes: 1_000 });
});
