import type { ReactNode } from 'react'

type Props = { kicker: ReactNode; title: ReactNode; lead: ReactNode; actions: ReactNode; figure: ReactNode }

/** The top of the home page. `figure` is beside the title and intro, or follows the title on a phone. */
export function Hero({ kicker, title, lead, actions, figure }: Props): ReactNode {
  return (
    <div className="grid grid-cols-1 gap-x-16 gap-y-3 sm:gap-y-6 lg:grid-cols-[minmax(0,1fr)_30rem]">
      <div className="self-end">
        <p className="eyebrow mb-4 first-letter:uppercase max-lg:hidden">{kicker}</p>
        <h1 className="heading-tight text-title wrap-anywhere sm:text-display lg:text-hero">{title}</h1>
      </div>
      <div className="lg:row-span-2">{figure}</div>
      <div className="max-sm:mt-6">
        <p className="max-w-[34rem] text-lead text-muted wrap-anywhere">{lead}</p>
        <div className="mt-4 flex flex-wrap gap-3 lg:mt-8">{actions}</div>
      </div>
    </div>
  )
}
