/** A timer that is set at most once at a time. */
export class SingleTimer {
  #timeout: NodeJS.Timeout | undefined

  get isSet(): boolean {
    return this.#timeout !== undefined
  }

  /** Does nothing if the timer is set already. */
  set(ms: number, work: () => void): void {
    this.#timeout ??= setTimeout(() => {
      this.#timeout = undefined
      work()
    }, ms)
  }

  clear(): void {
    clearTimeout(this.#timeout)
    this.#timeout = undefined
  }
}
