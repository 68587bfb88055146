import { z } from "zod";

/** Fabric accepts each level only in all lower case or all upper case (common/flogging/levels.go). */
const levels = "debug|info|notice|warn|warning|error|critical|dpanic|panic|fatal";
const level = `(${levels}|${levels.toUpperCase()})`;

/** A logger name. A trailing dot excludes its child loggers (loggerlevels.go). */
const logger = "[A-Za-z0-9_#-]+(\\.[A-Za-z0-9_#-]+)*\\.?";
const segment = `(${logger}(,${logger})*=)?${level}`;

/** The value of FABRIC_LOGGING_SPEC. A node fails to start with an invalid value. */
export const logLevel = z
  .string()
  .regex(
    new RegExp(`^${segment}(:${segment})*$`),
    `a level (${levels.replaceAll("|", ", ")}), or LOGGER=LEVEL and a level separated by a colon`,
  )
  .meta({ description: "FABRIC_LOGGING_SPEC of the service.", examples: ["info", "gossip=warn:info"] });
