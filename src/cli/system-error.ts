import { getSystemErrorMap } from "node:util";
import { UsageError } from "../operations/errors.js";
import { SshError } from "../runtime/ssh/errors.js";

const permission = "permission denied. Change its owner or mode, or choose another path";
const full = "the disk or your quota is full. Free up space and run the command again";

/** Causes and remedies by error code. */
const explanations: Readonly<Record<string, string>> = {
  ENOENT: "no such file or directory. Check the path",
  EACCES: permission,
  EPERM: permission,
  EEXIST: "a file with this name exists. Move it, or choose another path",
  ENOTDIR: "a part of the path is a file, not a directory. Choose another path",
  EISDIR: "this is a directory. Name a file instead",
  EROFS: "the file system is read-only. Choose another path",
  ENOSPC: full,
  EDQUOT: full,
  EMFILE: "too many open files. Raise the limit with ulimit -n and run the command again",
};

/**
 * Converts an error of the operating system or of SSH to a UsageError with its path, cause and remedy. Returns any
 * other error unchanged, so that a defect keeps its stack trace.
 */
export function explainSystemError(error: unknown): unknown {
  if (error instanceof SshError) return new UsageError(error.message);
  const { code, errno = 0, syscall, path }: NodeJS.ErrnoException = Object(error);
  if (code === undefined || syscall === undefined) return error;
  if (syscall === "uv_os_homedir") return new UsageError("this user has no home directory. Set HOME");
  const explanation = explanations[code] ?? getSystemErrorMap().get(errno)?.[1] ?? code;
  return new UsageError(`${path ?? `${syscall} failed`}: ${explanation}`);
}
