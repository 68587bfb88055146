import { searchStep } from "./search.js";

/** The only location where a service's own keys are expected. */
export const containerFilesLocation = "container files";

/**
 * Returns the shell lines that search a server's logs, stored files and temporary files as root. The process list is
 * sampled separately, from outside the server.
 * @param root prefix for every path: "" on a server, a temporary directory in tests
 */
export function hostSteps(server: string, root = ""): string[] {
  const below = (...paths: string[]) => paths.map((path) => `${root}${path}`);
  // The stack's containers write files only to these directories. All other paths contain only files from the image.
  const folders = ["conf", "etc", "root", "run", "srv", "tmp", "var"];
  const layers = folders.map((folder) => `"$layers"/*/diff/${folder}`).join(" ");
  const [volumes = "", overlays = ""] = below("/var/lib/docker/volumes", "/var/lib/docker/overlay2");
  return [
    searchStep(
      "files in /tmp and home directories",
      server,
      below("/tmp", "/var/tmp", "/dev/shm", "/root", "/home"),
    ),
    searchStep("files in /var/lib/consortium", server, below("/var/lib/consortium")),
    searchStep("logs of Docker and sshd", server, below("/var/log")),
    'mkdir "$work/logs" "$work/inspect"',
    "for name in $(docker ps -a --format '{{.Names}}'); do",
    '  docker logs "$name" >"$work/logs/$name" 2>&1 || true',
    '  docker inspect "$name" >"$work/inspect/$name" || true',
    "done",
    `${searchStep("container logs", server, [])} "$work/logs"`,
    `${searchStep("docker inspect", server, [])} "$work/inspect"`,
    `layers='${overlays}'`,
    `${searchStep(containerFilesLocation, server, [volumes])} ${layers}`,
  ];
}

/**
 * Returns the service that owns a private key, e.g. `orderer0.example.com` for the resource
 * `messaging-kafka-orderer0.example.com-key`. For user, operator and CA keys, the result matches no service.
 */
export function serviceOfKey(key: string): string {
  return key.replace(/^messaging-(kafka|zookeeper)-/, "").replace(/(-(identity|tls))?-key$/, "");
}
