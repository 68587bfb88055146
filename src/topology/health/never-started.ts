/**
 * Returns the remedy for a container with Docker's status `created`. The Docker provider uploads files one by one, keeps
 * the container in the state if that fails, and never repeats an upload.
 */
export function neverStarted(server: string, container: string): string {
  return `its container was never started, and may lack files; run on ${server}: docker rm ${container}; then run pulumi up --refresh`;
}
