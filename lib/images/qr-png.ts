import { encode } from 'uqr'

/** The width in pixels of one module (square) of the QR code. */
const scale = 6

/** Renders a URL as a QR code in PNG format, because emails can't show SVG. */
export async function qrPng(text: string): Promise<Buffer> {
  // Imported only when needed, to keep the server's startup fast.
  const { default: sharp } = await import('sharp')
  const { data, size } = encode(text, { ecc: 'L', border: 3 })
  const pixels = Uint8Array.from(data.flat(), (dark) => (dark ? 0 : 255))
  return sharp(pixels, { raw: { width: size, height: size, channels: 1 } })
    .resize({ width: size * scale, kernel: 'nearest' })
    .toColourspace('b-w')
    .png()
    .toBuffer()
}
