import { join } from "node:path";
import { ensureCondaPackages } from "./conda.js";

export const resticVersion = "0.18.1";

/** Installs restic, and rclone as an S3 server. @returns the directory of both programs */
export async function ensureBackupTools(onLine: (line: string) => void): Promise<string> {
  return join(
    await ensureCondaPackages("backup", [`restic=${resticVersion}`, "rclone=1.73.3"], onLine),
    "bin",
  );
}
