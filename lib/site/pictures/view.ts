/** A stored picture, as pages and the API show it. `url` is a path on this site. */
export type PictureView = { url: string; alt: string; width: number; height: number }

/**
 * The longest side of each of the two stored sizes of a picture, in pixels. A view's `width` and `height` are those of
 * the large one.
 */
export const pictureSides = { large: 1600, small: 800 } as const
export type PictureSize = keyof typeof pictureSides

/** The `srcset` of a stored picture. */
export function srcsetOf({ url, width, height }: PictureView): string {
  const small = Math.round(width * Math.min(1, pictureSides.small / Math.max(width, height)))
  return small === width ? `${url} ${width}w` : `${url}?size=small ${small}w, ${url} ${width}w`
}

/**
 * A cover's version, for a form's `coverSeen` field. It works as a revision, since a picture's URL changes with its
 * content.
 */
export const coverVersion = (cover: { url: string; alt: string } | null): string =>
  cover ? `${cover.url} ${cover.alt}` : ''
