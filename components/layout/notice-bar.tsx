import type { ReactNode } from 'react'

/** The line of notices at the top of a page. Several notices stand side by side. */
export function NoticeBar({ children }: { children: ReactNode }): ReactNode {
  return (
    <div className="flex flex-wrap justify-center gap-x-3 bg-surface/60 px-2 py-0.5 text-center text-fine empty:hidden sm:gap-x-8 sm:py-1.5 in-[.organize]:bg-transparent in-[.organize]:text-muted">
      {children}
    </div>
  )
}
