import { expect, test } from "vitest";
import { tryRun } from "./process.js";

const program = `const { limits } = await import("./src/runtime/limits.ts");
const { Deadline } = await import("./src/runtime/poll.ts");
console.log(limits.lookSeconds, new Deadline(300).seconds, limits.leaseAnswerSeconds);`;

test.each([
  { factor: "", stdout: "60 300 15\n", stderr: "" },
  { factor: "2.5", stdout: "150 750 15\n", stderr: "" },
  {
    factor: "5x",
    stdout: "60 300 15\n",
    stderr: "warning: CONSORTIUM_TIMEOUT_FACTOR=5x is ignored; set it to a number from 1 to 100, e.g. 3\n",
  },
])(
  "the timeout factor $factor applies to requests and waits, but not to leases",
  async ({ factor, ...printed }) => {
    const node = ["node", "--import", "tsx", "--input-type=module", "-e", program] as const;
    expect(await tryRun(node, { env: { CONSORTIUM_TIMEOUT_FACTOR: factor } })).toMatchObject(printed);
  },
);
