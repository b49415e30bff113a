/** Whether the user has turned on Save-Data. Only browsers that are based on Chromium have it. */
export function savesData(): boolean {
  const { connection } = navigator as { connection?: { saveData?: boolean } }
  return connection?.saveData === true
}
