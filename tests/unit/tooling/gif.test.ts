import { randomBytes } from 'node:crypto'
import sharp from 'sharp'
import { expect, it } from 'vitest'
import { encodeGif, type Frame } from '#tests/pictures/gif'

/** Noise can't be compressed, so it takes at least a byte for each pixel. */
async function noise(side: number, ms: number): Promise<Frame> {
  const raw = { width: side, height: side, channels: 1 } as const
  return {
    picture: await sharp(randomBytes(side * side), { raw })
      .png()
      .toBuffer(),
    ms,
  }
}

it('loops, and shows each frame for its own time', async () => {
  const gif = await encodeGif([await noise(8, 900), await noise(8, 200)])

  expect(await sharp(gif).metadata()).toMatchObject({ format: 'gif', pages: 2, delay: [900, 200], loop: 0 })
})

it('refuses an animation above 1.5 MB', async () => {
  const frames = [await noise(900, 100), await noise(900, 100)]

  await expect(encodeGif(frames)).rejects.toThrow(/has [\d,]+ bytes, and the limit is 1\.5 MB/)
})
