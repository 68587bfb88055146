import { kinds } from "../networks.js";
import { type Alarms, commonAlarms } from "./alarms.js";

/** What each kind of network adds to a stack's status. */
export const kindStatuses = kinds.flatMap(({ status }) => status ?? []);

/** Every alarm that a finding may raise. */
export const alarms: Alarms = Object.assign({}, commonAlarms, ...kindStatuses.map((kind) => kind.alarms));
