import { Duplex } from "node:stream";
import { expect, test } from "vitest";
import { quorum } from "../../../test/support/actions/gate-quorum.js";
import type { Connection } from "../../runtime/ssh/index.js";
import { stopIfPresent } from "./stop-member.js";

const running = JSON.stringify({
  State: { Status: "running", Running: true, ExitCode: 0 },
  RestartCount: 0,
  Config: { Labels: null },
});

test.each([
  { answer: `200 OK\r\n\r\n${running}`, state: "stopped", told: ["docker stop -t 30 prod-kafka1"] },
  { answer: "404 Not Found\r\n\r\n{}", state: "absent", told: [] },
])("a member is stopped only if its container exists: $state", async ({ answer, state, told }) => {
  const [member] = quorum.members;
  if (!member) throw new Error("no member");
  const requested: string[] = [];
  const connectUnix = async () => {
    const socket: Duplex = new Duplex({
      read() {},
      write(_chunk, _encoding, done) {
        socket.push(`HTTP/1.0 ${answer}`);
        socket.push(null);
        done();
      },
    });
    return socket;
  };
  const exec: Connection["exec"] = async (command) => {
    requested.push(command);
    return { code: 0, stdout: "", stderr: "" };
  };
  const { name, container, server } = member;
  const spec = { name, container, server, stopSeconds: 30 } as const;
  const connection = { connectUnix, exec } as unknown as Connection;
  expect(await stopIfPresent(spec, { to: async () => connection })).toEqual({ member: name, state });
  expect(requested).toEqual(told);
});
