/** The largest text size (0 to 1) that fits on as few pages as the smallest size. Avoids a nearly empty last page. */
export function findBestTextSize(pagesAt: (fit: number) => number): number {
  const fewest = pagesAt(0)
  if (pagesAt(1) <= fewest) return 1
  let fit = 0
  for (let step = 1 / 2; step >= 1 / 32; step /= 2) if (pagesAt(fit + step) <= fewest) fit += step
  return fit
}
