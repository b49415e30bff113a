/**
 * How far each entry of the tab's history was scrolled. The browser restores that at once, which is too early for a
 * page that has to be fetched first.
 */
export class ScrollPositions {
  readonly #byEntry = new Map<string, number>()
  #isWaiting = false

  record(): void {
    if (!this.#isWaiting) this.#byEntry.set(currentEntry(), scrollY)
  }

  /** The entry has changed, but the screen still shows the page that is being left. */
  waitForPage(): void {
    this.#isWaiting = true
  }

  restore(): void {
    if (!this.#isWaiting) return
    this.#isWaiting = false

    const top = this.#byEntry.get(currentEntry())
    if (top !== undefined) scrollTo({ top, behavior: 'instant' })
  }
}

/** Without the Navigation API, entries with the same address share a position. */
function currentEntry(): string {
  const { navigation } = window as { navigation?: { currentEntry: { key: string } | null } }
  return navigation?.currentEntry?.key ?? location.href
}
