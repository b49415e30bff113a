import type { ReactNode } from 'react'
import { type PictureView, srcsetOf } from '#domains/site/pictures/rules'

type Props = {
  picture: PictureView
  /** The maximum height, in rem. */
  tallest?: number
  /** Loads the picture lazily. Use it for pictures below the fold. */
  lazy?: boolean
}

/** An uploaded picture, uncropped. Its space is reserved while it loads. */
export function UploadedPicture({ picture, tallest = 26, lazy = false }: Props): ReactNode {
  const { url, alt, width, height } = picture
  const widest = `${((tallest * width) / height).toFixed(2)}rem`
  return (
    // biome-ignore lint/performance/noImgElement: it is stored in the sizes that pages need
    <img
      src={url}
      srcSet={srcsetOf(picture)}
      sizes={`min(100vw, ${widest})`}
      alt={alt}
      width={width}
      height={height}
      loading={lazy ? 'lazy' : 'eager'}
      decoding="async"
      className="uploaded-picture"
      style={{ width: `min(100%, ${widest}, ${width}px)`, aspectRatio: `${width} / ${height}` }}
    />
  )
}
