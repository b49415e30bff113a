/** A `ref` for an element that may appear outside the visible part of the page. */
export function scrollIntoSight(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' })
}
