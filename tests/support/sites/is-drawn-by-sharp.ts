/** Whether sharp made this PNG. It stores the pixels' density before them, and Next's other renderer doesn't. */
export function isDrawnBySharp(png: Buffer): boolean {
  return png.subarray(1, 4).toString() === 'PNG' && png.subarray(0, png.indexOf('IDAT')).includes('pHYs')
}
