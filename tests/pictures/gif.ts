import sharp from 'sharp'
import { Refusal } from '#lib/cli/command/refusal'
import { formatCount } from '#lib/cli/command/steps'

/** A screenshot, and how long it is shown. */
export type Frame = { picture: Buffer; ms: number }

const maxBytes = 1_500_000

/**
 * Joins frames of one size into a GIF that loops.
 * @throws Refusal if it is too large for the top of the README
 */
export async function encodeGif(frames: Frame[]): Promise<Buffer> {
  const pictures = frames.map(({ picture }) => picture)
  // Without dithering, plain areas stay plain and compress well.
  const gif = await sharp(pictures, { join: { animated: true } })
    .gif({ delay: frames.map(({ ms }) => ms), loop: 0, dither: 0 })
    .toBuffer()

  if (gif.length > maxBytes)
    throw new Refusal(
      `The animation has ${formatCount(gif.length, 'byte')}, and the limit is ${maxBytes / 1e6} MB. Take fewer or smaller frames.`,
    )

  return gif
}
