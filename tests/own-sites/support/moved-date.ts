const RealDate = Date

/** Moves this process's clock to a moment, from which it continues. Returns the function that restores it. */
export function moveDate(moment: Date): () => void {
  const ahead = moment.getTime() - RealDate.now()
  class MovedDate extends RealDate {
    constructor(...given: unknown[]) {
      super(...((given.length > 0 ? given : [MovedDate.now()]) as [number]))
    }
    static override now(): number {
      return RealDate.now() + ahead
    }
  }
  globalThis.Date = MovedDate as DateConstructor
  return () => {
    globalThis.Date = RealDate
  }
}
