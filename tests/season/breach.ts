/** A broken invariant. Its `name` is the invariant. */
export class Breach extends Error {
  constructor(invariant: string, detail: string) {
    super(detail)
    this.name = invariant
  }
}
