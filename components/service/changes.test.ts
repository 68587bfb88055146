import { expect, test } from "vitest";
import { changedSettings } from "./changes.js";

const inputs = {
  image: "sha256:aaa",
  memory: 512,
  command: ["peer", "start"],
  envs: ["LEVEL=info", "URL=a=b"],
  uploads: [{ file: "/etc/key", content: "KEY" }],
  hosts: [{ host: "peer1", ip: "10.0.0.2" }],
  ulimits: [{ name: "nofile", soft: 1024 }],
};
/** Outputs have the defaults of the provider and of the Docker daemon. */
const outputs = {
  ...inputs,
  shmSize: 64,
  uploads: [{ file: "/etc/key", content: "KEY", executable: false }],
  ulimits: [{ name: "core", soft: 0 }, ...inputs.ulimits],
};

test.each([
  { change: {}, names: [] },
  { change: { envs: ["LEVEL=debug", "URL=a=b"] }, names: ["variable LEVEL"] },
  { change: { envs: ["LEVEL=info", "NEW=1"] }, names: ["variable URL", "variable NEW"] },
  { change: { uploads: [{ file: "/etc/key", content: "NEW KEY" }] }, names: ["file /etc/key"] },
  { change: { hosts: [] }, names: ["host entry peer1"] },
  { change: { memory: 1024, command: ["peer"] }, names: ["memory", "command"] },
  { change: { ulimits: [{ name: "nofile", soft: 2048 }] }, names: ["ulimits"] },
  { change: { image: undefined, uploads: undefined }, names: ["image", "files"] },
])("the change $change is named as $names, without values", ({ change, names }) => {
  expect(changedSettings(outputs, { ...inputs, ...change })).toEqual(names);
});
