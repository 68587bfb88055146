import { expect, test } from "vitest";
import { type ConsoleCommand, consoleOutput, deployMissing, readNames } from "./contracts.js";

const address = (digit: string) => `0x${digit.repeat(40)}`;
const line = "-".repeat(93);
const table = (...rows: (readonly [string, string])[]) =>
  [
    line,
    ...rows.map(([version, at]) => `* contract address: ${at}\n* contract version: ${version}\n${line}`),
  ].join("\n");
const empty = `${line}\nEmpty set.\n${line}\n`;

test.each([
  { output: table(["1.0", address("a")]), names: [{ version: "1.0", address: address("a") }] },
  {
    output: table(["1.0", address("a")], ["2.0", address("b")]),
    names: [
      { version: "1.0", address: address("a") },
      { version: "2.0", address: address("b") },
    ],
  },
  { output: empty, names: [] },
  { output: "", names: [] },
])("the output of queryCNS is parsed as $names", ({ output, names }) => {
  expect(readNames(output)).toEqual(names);
});

/** Simulates a chain's name service, given the registered contracts and the output of a deployment. */
function chain(registered: Record<string, string>, message = "contract address: 0x…") {
  const requested: string[] = [];
  const console: ConsoleCommand = async (command, name = "", version = "") => {
    requested.push([command, name, version].join(" ").trim());
    if (command === "deployByCNS") {
      if (message.startsWith("contract address"))
        registered[name] = address(String(Object.keys(registered).length));
      return message;
    }
    const found = registered[name];
    return found ? table(["1.0", found]) : empty;
  };
  return { asked: requested, console };
}

const contracts = ["MemberContract", "DataSetContract"];

test("missing contracts are deployed once, and existing ones are left unchanged", async () => {
  const { asked, console } = chain({ MemberContract: address("a") });
  expect(await deployMissing({ contracts, version: "1.0" }, console)).toEqual({
    deployed: ["DataSetContract"],
    addresses: { MemberContract: address("a"), DataSetContract: address("1") },
  });
  expect(asked).toEqual([
    "queryCNS MemberContract",
    "queryCNS DataSetContract",
    "deployByCNS DataSetContract 1.0",
    "queryCNS DataSetContract",
  ]);
  asked.length = 0;
  expect((await deployMissing({ contracts, version: "1.0" }, console)).deployed).toEqual([]);
});

test.each([
  {
    message: "return message: Transaction receipt timeout\nreturn code:50001\n",
    why: "Transaction receipt timeout. Too few sealers take part in consensus",
  },
  { message: "MemberContract.sol does not exist.\n", why: "MemberContract.sol does not exist." },
])("a failed deployment reports the reason: $why", async ({ message, why }) => {
  const { console } = chain({}, message);
  await expect(deployMissing({ contracts, version: "1.0" }, console)).rejects.toThrow(
    `contract MemberContract was not deployed: ${why}`,
  );
});

const lost = "Failed to connect to all the nodes!";
const registered = table(["2.0", address("a")]);

test.each([
  { what: "the chain is unreachable", answers: [lost, lost], refused: lost },
  { what: "the chain is unreachable without an error message", answers: ["", "null"], refused: "null" },
  { what: "the output has an unknown format", answers: ["| 2.0 |", "| 2.0 |"], refused: "| 2.0 |" },
  { what: "a node was briefly down", answers: [lost, registered], refused: undefined },
])("nothing is deployed when a query fails because $what", async ({ answers, refused }) => {
  const left = [...answers];
  const console: ConsoleCommand = async (command) => {
    if (command === "deployByCNS") throw new Error("deployed");
    return left.shift() ?? "";
  };
  const run = deployMissing({ contracts: ["MemberContract"], version: "1.0" }, console);
  if (refused === undefined)
    expect(await run).toEqual({ deployed: [], addresses: { MemberContract: address("a") } });
  else await expect(run).rejects.toThrow(`The console printed: ${refused}`);
});

test.each([
  { code: 0, stdout: "Empty set.\n", stderr: "a warning of Java's\n", gives: "Empty set.\n" },
  {
    code: 1,
    stdout: "",
    stderr: "Error: No such container: c\n",
    gives: "u1: exit status 1: Error: No such container: c",
  },
  { code: 137, stdout: "half of", stderr: "", gives: "u1: exit status 137: half of" },
  { code: 0, stdout: "\n", stderr: "no class\n", gives: "u1: exit status 0: no class" },
  { code: 0, stdout: "", stderr: "", gives: "u1: exit status 0: the console printed nothing" },
])("console exit status $code, stdout $stdout and stderr $stderr yield $gives", ({ gives, ...ended }) => {
  const output = () => {
    try {
      return consoleOutput("u1", ended);
    } catch (error) {
      return (error as Error).message;
    }
  };
  expect(output()).toBe(gives);
});
