import { onHosts } from "../../e2e/support/hosts.js";
import type { TestEnvironment } from "../test-environment.js";
import type { ContainerEvent, MemberContainer } from "./quorum-history.js";

/** Runs commands. @returns the stack's containers that were running before, and their events in the meantime */
export async function watchContainers(
  { stack, hosts }: TestEnvironment,
  commands: () => Promise<unknown>,
): Promise<{ readonly running: MemberContainer[]; readonly events: ContainerEvent[] }> {
  const list = async (command: string, format: string) =>
    Object.entries(
      await onHosts(
        `docker ${command} --filter label=consortium.stack=${stack.name} --format '${format}'`,
        hosts,
      ),
    ).flatMap(([host, text]) =>
      (text.match(/.+/g) ?? []).map((line) => {
        const [container = "", action = "", time] = line.split(" ");
        return { host, member: container.replace(`${stack.name}-`, ""), action, timeMs: Number(time) / 1e6 };
      }),
    );
  const since = Date.now() / 1000;
  const running = await list("ps --filter status=running", "{{.Names}}");
  await commands();
  const filters = ["start", "kill", "die"].map((event) => `--filter event=${event}`).join(" ");
  const events = await list(
    `events --since ${since} --until ${Date.now() / 1000} ${filters}`,
    "{{.Actor.Attributes.name}} {{.Action}} {{.TimeNano}}",
  );
  return { running, events };
}
