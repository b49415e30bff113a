'use client'

import { useEffect, useState } from 'react'

function isStageTitleBehindHeader(): boolean {
  const title = document.getElementById('stage')?.getBoundingClientRect()
  const header = document.querySelector('.board-header')?.getBoundingClientRect()
  return title !== undefined && header !== undefined && title.bottom <= header.bottom
}

/** Whether the page has scrolled past the title on the stage. */
export function useStageTitleIsScrolledAway(): boolean {
  const [isAway, setAway] = useState(false)

  // Not an IntersectionObserver, since the stage comes and goes while the header stays.
  useEffect(() => {
    const update = () => setAway(isStageTitleBehindHeader())
    update()
    addEventListener('scroll', update, { passive: true })
    return () => removeEventListener('scroll', update)
  }, [])

  return isAway
}
