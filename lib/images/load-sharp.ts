import type { SharpConstructor } from 'sharp'

/** Loads sharp on demand, since most processes convert no pictures. */
export async function loadSharp(): Promise<SharpConstructor> {
  const { default: open } = await import('sharp')
  open.cache(false)
  return open
}
