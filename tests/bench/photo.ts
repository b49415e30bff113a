import sharp from 'sharp'

/** The body that saves a cover of 12 megapixels and about 3 MB, as from a phone. */
export async function photoAsCover(): Promise<object> {
  const noise = { type: 'gaussian', mean: 128, sigma: 40 } as const
  const small = await sharp({ create: { width: 1_000, height: 750, channels: 3, background: 'gray', noise } })
    .png()
    .toBuffer()
  const photo = await sharp(small).resize(4_000, 3_000).jpeg({ quality: 80 }).toBuffer()

  return { action: 'save', alt: 'A room', picture: photo.toString('base64') }
}
