import type { ReactNode } from 'react'
import { cx } from './cx.ts'
import { Logo } from './logo.tsx'

/**
 * The community's logo, or else Quorum's. It has no alt text, so put the community's name next to it. Use `className`
 * only to set the height.
 */
export function CommunityLogo({ url, className }: { url: string | null; className: string }): ReactNode {
  if (url === null) return <Logo className={cx('aspect-square shrink-0', className)} />
  // biome-ignore lint/performance/noImgElement: the logo is small already and needs no optimization
  return <img src={url} alt="" className={cx('community-logo', className)} />
}
