'use client'

import { createContext, type ReactNode, use } from 'react'
import type { HourCycle } from '#lib/time/local-format'
import { useBrowserValue } from './use-browser-value.ts'

const HourCycleContext = createContext<HourCycle>('h12')

function readersHourCycle(): HourCycle {
  const { hour12 } = new Intl.DateTimeFormat(undefined, { hour: 'numeric' }).resolvedOptions()
  return hour12 ? 'h12' : 'h23'
}

/** Provides the 12- or 24-hour format: the site's setting on the server, then the reader's own in the browser. */
export function HourCycleProvider({ site, children }: { site: HourCycle; children: ReactNode }): ReactNode {
  const hourCycle = useBrowserValue(readersHourCycle, site)
  return <HourCycleContext value={hourCycle}>{children}</HourCycleContext>
}

/** The 12- or 24-hour format to pass to `formatTime` and the other time formatters. */
export function useHourCycle(): HourCycle {
  return use(HourCycleContext)
}

/** Renders the text `h12` or `h23`, depending on the reader's time format. Server components use `TimeText` instead. */
export function HourCycleText({ h12, h23 }: Record<HourCycle, string>): ReactNode {
  return useHourCycle() === 'h12' ? h12 : h23
}
