import type { LoadedSettings } from "../../config/load.js";
import { backupMethodOf } from "../plan/backup.js";
import type { Plan } from "../plan/model/plan.js";
import type { ProposedUpdate, Rule, UpdateRule } from "./rule.js";

/** Checks whether a stack outside the trial tier states neither `backup` nor `backup: none`. */
export function lacksBackupChoice({ tier }: Pick<Plan, "tier">, written: ProposedUpdate["written"]): boolean {
  return tier !== "trial" && written.backup === undefined;
}

/** A deployed stack gets the alarm of the same name instead. */
export const backupMissing: UpdateRule = {
  id: "backup-missing",
  severity: "error",
  sparesDeployed: true,
  holds: "outside the trial tier, a new stack must have `backup` or state `backup: none`",
  source:
    "project rule: replicas do not protect against a deletion, or against the loss of a site or of the state",
  check({ plan, written, status }, at) {
    if (!status.isNew || !lacksBackupChoice(plan, written)) return [];
    return at(["backup"], {
      message: `a new stack in the ${plan.tier} tier needs backups`,
      found: "nothing",
      allowed: "a map with the keys repository and password, or none",
      remedy:
        "set up backups as in docs/guides/backup.md, or write `consortium:backup: none` to run without them",
    });
  },
};

/** A backup that silently omits a volume is discovered only during the restore. */
export const backupComplete: Rule<Plan> = {
  id: "backup-complete",
  severity: "error",
  holds: "with `backup`, every service that has a volume must have a role that can be backed up",
  source: "project rule",
  check(plan, at) {
    const omitted = plan.services.filter(
      (service) => service.volumes.length > 0 && !backupMethodOf(plan, service),
    );
    if (!plan.backup || omitted.length === 0) return [];
    return at(["backup"], {
      message: "backups of these roles are not supported",
      found: [...new Set(omitted.map(({ role }) => role))].join(", "),
      allowed: "the networks that docs/guides/backup.md lists",
      remedy: "write `consortium:backup: none`, and copy the volumes while the network is hibernated",
    });
  },
};

/** restic would otherwise use the SSH configuration of whichever machine it runs on. */
export const backupCredentials: Rule<Pick<LoadedSettings, "backup" | "cluster">> = {
  id: "backup-credentials",
  severity: "error",
  holds:
    "an `sftp:` repository needs servers, `backup.key` and `backup.hostKey`; `gs:` may have a key; other backends use `backup.env`",
  source: "restic documentation, Preparing a new repository; project rule",
  check({ backup, cluster }, at) {
    if (!backup) return [];
    const [backend] = backup.repository.split(":");
    if (backend === "sftp" && cluster)
      return at(["backup", "repository"], {
        message: "OpenSSH cannot run as a pod's user, which has no entry in /etc/passwd",
        found: backup.repository,
        allowed: "another backend on Kubernetes",
        remedy: "serve the directory with rest-server, and use a rest: location",
      });
    const remedies = {
      key: "run pulumi config set --secret --path consortium:backup.key < KEY_FILE",
      hostKey: "copy the host's public key, e.g. from: ssh-keyscan -t ed25519 HOST",
    };
    return (["key", "hostKey"] as const).flatMap((name) => {
      const isSet = backup[name] !== undefined;
      if (backend === "sftp" && !isSet)
        return at(["backup", name], {
          message: "an sftp: repository needs this setting",
          found: "nothing",
          allowed: `${name === "key" ? "a private" : "a public"} SSH key`,
          remedy: remedies[name],
        });
      if (!isSet || backend === "sftp" || (backend === "gs" && name === "key")) return [];
      return at(["backup", name], {
        message: "this backend does not use the setting",
        found: `a repository that starts with ${backend}:`,
        allowed: name === "key" ? "sftp: or gs:" : "sftp:",
        remedy: "remove it, and set the credentials in backup.env",
      });
    });
  },
};

/** It is valid for other servers of the protocol, and behind a proxy that removes a prefix. */
export const backupRestDepth: Rule<Pick<LoadedSettings, "backup">> = {
  id: "backup-rest-depth",
  severity: "warning",
  holds: "a `rest:` repository should have at most one directory, because the stack appends another",
  source: "rest-server 0.14.0, handlers.go: MaxFolderDepth is 2",
  check({ backup }, at) {
    const [, server, path = ""] = /^(rest:\w+:\/\/[^/]+)(.*)/.exec(backup?.repository ?? "") ?? [];
    const directories = path.split("/").filter(Boolean);
    if (directories.length < 2) return [];
    return at(["backup", "repository"], {
      message: "rest-server answers 404 to a repository this deep",
      found: `${server}${path}`,
      allowed: "at most one directory",
      remedy: `write ${server}/${directories.join("-")}`,
    });
  },
};
