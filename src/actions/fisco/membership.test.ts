import { expect, test } from "vitest";
import { refuseFailure } from "./membership.js";

const word = (value: number) => `0x${BigInt.asUintN(256, BigInt(value)).toString(16).padStart(64, "0")}`;
const revert = (text: string) =>
  `0x08c379a0${word(32).slice(2)}${word(text.length).slice(2)}${Buffer.from(text).toString("hex").padEnd(64, "0")}`;

// With permission control, the output is the ID of the proposal, and an event has the result. As on a 3.2.0 node.
test.each([
  { permissionControl: false, output: word(0) },
  // 2.9 returns the number of changed rows.
  { permissionControl: undefined, output: word(1) },
  { permissionControl: true, output: word(4), events: [word(0)] },
  {
    permissionControl: false,
    output: word(-50_000),
    message: "is not permitted to make this change (-50000)",
  },
  { permissionControl: false, output: word(-51_103), message: "the chain rejected it (-51103)" },
  {
    permissionControl: true,
    output: word(1),
    events: [word(-51_101)],
    message: "the last sealer cannot be removed (-51101)",
  },
  // Setting the weight of an observer yields a revert reason instead of a code.
  { permissionControl: true, output: word(5), events: [revert("no")], message: "the chain rejected it" },
  { permissionControl: true, output: word(7), message: "proposal 7 needs the votes of other governors" },
  {
    permissionControl: true,
    status: 16,
    output: revert("you must be governor"),
    message: "status 16 (you must be governor).",
  },
  { permissionControl: false, status: 12, output: "0x", message: "the transaction failed with status 12." },
])(
  "receipt %# with permissionControl $permissionControl fails with: $message",
  ({ permissionControl, status = 0, output, events = [], message }) => {
    const check = () =>
      refuseFailure(
        "the change",
        { block: 9, status, output, events },
        { permissionControl, version: permissionControl === undefined ? "2.9.1" : "3.2.0" },
      );
    if (message === undefined) return expect(check).not.toThrow();
    expect(check).toThrow(message);
    expect(check).toThrow(/^the change was not applied: .*\nNext: /);
  },
);
