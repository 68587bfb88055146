import type { VendorService } from "./types.js";

/** Finds the package's services for a catalogue name: by directory, otherwise by service or container name. */
export function servicesNamed(services: readonly VendorService[], name: string): VendorService[] {
  const inFolder = services.filter(({ folder }) => folder === name);
  if (inFolder.length > 0) return inFolder;
  return services.filter((service) => service.name === name || service.containerName === name);
}
