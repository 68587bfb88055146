import type { VendorService } from "./package/types.js";
import type { WefeService } from "./services.js";
import type { DeployedSide } from "./sides.js";

/** A service of the package as deployed for one union or member. */
export interface SideService {
  readonly side: DeployedSide;
  readonly catalogue: WefeService;
  readonly vendor: VendorService;
  /** Its name in the plan. */
  readonly name: string;
  /** `main`: the catalogue's service. `beside`: an additional service in the same directory. */
  readonly part: "main" | "beside";
}
