'use client'

import { createContext } from 'react'

/** The query string that makes the server render all topics. */
export const allTopicsQuery = '?all=1'

/** Whether the URL asks the server to render all topics, which clients without JavaScript need. */
export const AllTopicsContext = createContext(false)
